import boto3
from django.db import connection, models
from django.db.models.signals import post_migrate
from django.dispatch import receiver


def own_address() -> str:
    """The database sees the address of the agent."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT host(inet_client_addr())")
        return cursor.fetchone()[0]


def own_role() -> str:
    return boto3.client("sts").get_caller_identity()["Arn"].split("/")[1]


@receiver(post_migrate)
def record_run(sender, **_) -> None:
    if sender.name == "orders":
        Run.objects.create(address=own_address(), role=own_role())


class Run(models.Model):
    """A successful `migrate`, even one that had nothing to do."""

    address = models.TextField()
    role = models.TextField()


class Order(models.Model):
    created = models.DateTimeField(auto_now_add=True)
