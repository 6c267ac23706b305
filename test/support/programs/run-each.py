"""run-each.py PROGRAM RUNS: runs a Python program once for each of RUNS, a JSON list of arguments and standard input.

Each run is a fork of this process, so that Python and its modules load only once. Prints the results as JSON. For Python 2.7 and 3.
"""
import json, os, sys, tempfile

# Programs under test import these.
import base64, re, socket, ssl, time


def text(file):
    file.seek(0)
    return file.read().decode("utf-8")


program, runs = sys.argv[1:]
with open(program, "rb") as file:
    code = compile(file.read(), program, "exec")
with open(runs, "rb") as file:
    runs = json.loads(file.read().decode("utf-8"))
results = []
for run in runs:
    stdin, stdout, stderr = files = [tempfile.TemporaryFile() for _ in range(3)]
    stdin.write(run["input"].encode("utf-8"))
    stdin.seek(0)
    child = os.fork()
    if child == 0:
        for number, file in enumerate(files):
            os.dup2(file.fileno(), number)
        # Python 2.7 expects arguments as bytes, but JSON provides Unicode strings.
        sys.argv = [program] + [word if isinstance(word, str) else word.encode("utf-8") for word in run["words"]]
        exec(code, {"__name__": "__main__", "__file__": program})
        sys.exit()
    status = os.waitpid(child, 0)[1]
    # The low byte is the signal that killed the program.
    results.append({"status": status >> 8 or status, "stdout": text(stdout), "stderr": text(stderr)})
json.dump(results, sys.stdout)
