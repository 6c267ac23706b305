# Takes the place of images with boto3 and with the SDK for JavaScript. The context has Node.js and both SDKs.
ARG BASE
FROM $BASE
RUN apt-get update -qq && apt-get install -qq -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io libatomic1 python3 && \
    apt-get clean && rm -r /var/lib/apt/lists/*
COPY . /opt
ENV PYTHONPATH=/opt/python PATH=/opt/bin:/usr/bin:/bin
WORKDIR /opt
