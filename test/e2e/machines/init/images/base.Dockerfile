# Takes the place of the official images of Node.js and Python, and of `npm install` and `pip install`.
ARG BASE
FROM $BASE
RUN apt-get update -qq && apt-get install -qq -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io \
      gunicorn node-express nodejs python3-flask && apt-get clean && rm -r /var/lib/apt/lists/*
