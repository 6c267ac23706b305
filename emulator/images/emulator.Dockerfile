# The container in which the emulated AWS and all machines run.
ARG BASE
FROM $BASE
RUN apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io \
      apt-utils ca-certificates iproute2 nftables openssh-client procps python3-venv systemd-container unbound && \
    apt-get clean && rm -r /var/lib/apt/lists/* && systemd-machine-id-setup
# The authorities that the user's computer adds, for example that of a proxy.
COPY authorities.pem aws/requirements.txt aws/aws-cli-requirements.txt /tmp/
ENV REQUESTS_CA_BUNDLE=/etc/ssl/certs/ca-certificates.crt LANG=C.UTF-8 PYTHONPATH=/emulator/aws:/emulator/machines
# The imports compile only the modules that each start needs.
RUN cat /tmp/authorities.pem >> $REQUESTS_CA_BUNDLE && python3 -m venv /opt/moto && python3 -m venv --without-pip /opt/aws && \
    /opt/moto/bin/pip install -q --no-cache-dir --no-compile -r /tmp/requirements.txt && \
    /opt/moto/bin/pip --python /opt/aws/bin/python install -q --no-cache-dir --no-compile -r /tmp/aws-cli-requirements.txt && \
    /opt/moto/bin/python -c 'import moto.server, moto.ec2.urls, moto.iam.urls, moto.route53.urls, moto.s3.urls, moto.ssm.urls' && \
    /opt/aws/bin/python -c 'import awscli.clidriver, awscli.handlers'
COPY . /emulator
