# The root file system of machines: the container image of Ubuntu or Debian, with the parts of its image on EC2 that user data relies on.
ARG BASE
FROM $BASE
USER root
COPY images/prepare-machine.sh /tmp/
RUN sh /tmp/prepare-machine.sh && rm /tmp/prepare-machine.sh
# Each machine would otherwise install its own copy of these. The boot itself reports those that do not exist.
ARG PACKAGES
RUN [ -z "$PACKAGES" ] || { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends \
      -o Dpkg::Options::=--force-unsafe-io $(apt-cache madison $PACKAGES | cut -d '|' -f 1) && rm -f /var/cache/apt/archives/*.deb; }
