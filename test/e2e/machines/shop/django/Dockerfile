# Each stage is a tag of the shop. Django's own commands write the project and its migrations.
ARG BASE
FROM $BASE AS release-1
RUN apt-get update -qq && apt-get install -qq -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io python-is-python3 && \
    apt-get clean && rm -r /var/lib/apt/lists/*
COPY packages /opt/python
ENV PYTHONPATH=/opt/python RELEASE=1
WORKDIR /app
RUN python -m django startproject mysite . && python manage.py startapp orders
COPY production.py urls.py mysite/
COPY models.py orders/
COPY serve.sh .
RUN cat mysite/production.py >> mysite/settings.py && python manage.py makemigrations orders
CMD ["sh", "serve.sh"]

# The previous release still inserts rows, so the database needs the default.
FROM release-1 AS release-2
ENV RELEASE=2
RUN echo '    note = models.TextField(db_default="none")' >> orders/models.py && python manage.py makemigrations orders

FROM release-2 AS release-broken
ENV RELEASE=broken
RUN sed -i 's/db_default="none"/&, unique=True/' orders/models.py && python manage.py makemigrations orders

FROM release-2 AS release-3
ENV RELEASE=3
COPY slow_migration.py orders/migrations/0003_slow.py
