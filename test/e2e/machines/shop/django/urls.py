import os

from django.http import HttpResponse
from django.urls import path
from orders.models import Order, own_address, own_role


def order(_) -> HttpResponse:
    Order.objects.create().refresh_from_db()
    return HttpResponse(f"release {os.environ['RELEASE']} on {own_address()}")


urlpatterns = [
    path("", order),
    path("role", lambda _: HttpResponse(own_role())),
    path("health", lambda _: HttpResponse()),
]
