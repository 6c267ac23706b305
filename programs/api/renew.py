# Runs before each batch that replaces machines of an Auto Scaling group, and after the last one. It waits for the applications of the previous
# batch. The arguments are the addresses of the next candidates, and the last line of the output has those that can end together. The machines end
# their tasks themselves.
#
# The record has the group's name, `agents`, in place of host names. So the next apply finds the entries of machines that are gone.

def renew():
  # type: () -> None
  addresses, since = sys.argv[1:], {}

  def recovered_agents():
    listed = call_leader("GET", "/slaves")
    # The master knows only the tasks of registered agents.
    wait_for_registration(listed.get("recovered_slaves", []), since)
    # Agents of a failed batch keep running.
    check_recovery([agent["id"] for agent in listed["slaves"] if agent["active"]])
    return listed["slaves"]

  def cancel():
    try: recovered_agents()
    except Recovering: pass

  def choose():
    candidates = [agent for agent in recovered_agents() if address(agent)[0] in addresses and used_resources(agent)]
    free, holding = admit(candidates, read_frameworks(), params["agents"]) if candidates else ([], [])
    held = set(address(agent)[0] for agent in candidates if agent["id"] not in free)
    if held and held == set(addresses): raise Recovering(holding, "")
    return [each for each in addresses if each not in held]

  if addresses == ["cancel"]: return wait_for_applications(cancel)
  print(" ".join(["admitted:"] + wait_for_applications(choose)))
