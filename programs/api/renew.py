# Runs before each batch that replaces machines of an Auto Scaling group, and after the last one. It waits for the applications of the previous
# batch. The arguments are a name for the new configuration, and the addresses of the next candidates. The last line of the output has those that can
# end together. The machines end their tasks themselves. Addresses after `or` are substitutes, in case no candidate can end.
#
# The record has the group's name, `agents`, in place of host names. So the next apply finds the entries of machines that are gone.

def renew():
  # type: () -> None
  change, addresses, since = sys.argv[1], sys.argv[2:], {}

  def recovered_agents():
    listed = call_leader("GET", "/slaves")
    # The master knows only the tasks of registered agents.
    wait_for_registration(listed.get("recovered_slaves", []), since)
    # Agents of a failed batch keep running. The last call also waits for the applications that an earlier change broke.
    check_recovery([agent["id"] for agent in listed["slaves"] if agent["active"]], change if addresses else None)
    return listed["slaves"]

  def cancel():
    try: recovered_agents()
    except Recovering: pass

  def choose():
    agents = recovered_agents()
    first, _, substitutes = " ".join(addresses).partition(" or ")
    try: return choose_from(agents, first.split())
    except Recovering:
      if not substitutes: raise
    return choose_from(agents, substitutes.split())

  def choose_from(agents, offered):
    candidates = [agent for agent in agents if address(agent)[0] in offered and used_resources(agent)]
    free, holding = admit(candidates, read_frameworks(), params["agents"], change) if candidates else ([], [])
    held = set(address(agent)[0] for agent in candidates if agent["id"] not in free)
    if held and held == set(offered): raise Recovering(holding, "")
    return [each for each in offered if each not in held]

  if change == "cancel": return wait_for_applications(cancel)
  print(" ".join(["admitted:"] + wait_for_applications(choose)))
