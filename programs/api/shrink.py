# Drains the agents that a smaller pool loses, in batches, and waits for the applications after each. The input describes the pool of the last
# apply, and the argument is its new size. Agents that are not registered need no drain.

def reactivate(names):
  # type: (list) -> None
  """After a failure, the machines stay, and can be the only ones with room for the applications."""
  params["agents"] = " ".join(names)
  try:
    agents = of_batch(call_leader("GET", "/slaves")["slaves"])
    drained = [agent for agent in agents if drain_state(agent) == "DRAINED"]
    # Masters refuse to reactivate an agent before its tasks have ended.
    for agent in agents:
      if drain_state(agent) == "DRAINING": log("%s is still draining, and gets no tasks until you send REACTIVATE_AGENT" % agent["hostname"], sys.stderr)
    for text, send_call in map(reactivation, drained):
      log(text)
      send_call()
    check_recovery([agent["id"] for agent in drained])
  except Recovering: pass
  except (RetryableError, ApiError) as error: log("agents can still be drained: %s" % error, sys.stderr)

def shrink():
  # type: () -> None
  names = ["%s-%04d.%s" % (params["prefix"], number, params["domain"]) for number in range(int(sys.argv[1]) + 1, params["size"] + 1)]
  params["reason"] = "the pool shrinks"
  params["advice"] = "Scale down the applications that do not fit, repair them, or raise healthTimeout of the agents' access"
  for start in range(0, len(names), params["batchSize"]):
    end = start + params["batchSize"]
    params["agents"] = " ".join(names[start:end])
    try:
      drain()
      wait_for_applications(lambda: check_recovery([]))
    except SystemExit:
      reactivate(names[:end])
      raise
