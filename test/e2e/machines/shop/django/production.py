# ruff: noqa: F821
# The image appends this to Django's settings. libpq reads the host, the user, and the password from its variables.
DEBUG = False
ALLOWED_HOSTS = ["127.0.0.1", ".apps.internal", ".localhost"]
INSTALLED_APPS += ["orders"]
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "shop", "CONN_MAX_AGE": 0}}
LOGGING = {"version": 1, "handlers": {"console": {"class": "logging.StreamHandler"}}, "root": {"handlers": ["console"]}}
