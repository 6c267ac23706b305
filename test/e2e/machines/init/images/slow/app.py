import os
import time
from wsgiref.simple_server import make_server


def app(environ, start_response):
    start_response("200 OK", [("Content-Type", "text/plain")])
    return [b"release 1"]


print("Loading the catalog", flush=True)
time.sleep(180)
make_server(os.environ.get("HOST", "0.0.0.0"), int(os.environ.get("PORT", 8080)), app).serve_forever()
