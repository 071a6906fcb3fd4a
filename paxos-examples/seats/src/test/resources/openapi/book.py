"""Books a seat with the client that OpenAPI Generator has made.

Usage: book.py DIRECTORY_OF_THE_CLIENT URL PASSWORD
"""

import sys

sys.path.insert(0, sys.argv[1])

import openapi_client as seats  # noqa: E402


def connect(**credentials):
    return seats.RequestsApi(seats.ApiClient(seats.Configuration(host=sys.argv[2], **credentials)))


def problem_of(call):
    try:
        call()
    except seats.ApiException as failure:
        assert isinstance(failure.data, seats.Problem), failure
        return failure.data
    raise AssertionError("the call has succeeded")


api = connect(access_token=sys.argv[3])

held = api.hold(seats.Hold(seat=7, person="Zoë", seconds=600))
assert isinstance(held.actual_instance, seats.ReplyDone), held

book = seats.Book(seat=7, person="Zoë")
for attempt in range(2):
    booked = api.book(book, idempotency_key="zoe:7", paxos_key_retention="2h")
    assert isinstance(booked.actual_instance, seats.ReplyDone), booked
assert api.book(book).actual_instance.detail == "you do not hold seat 7"

(seat,) = [it.actual_instance for it in api.bookings(seats.Bookings(after=0)).changes]
assert (seat.seat, seat.status, seat.person) == (7, seats.Status.BOOKED, "Zoë"), seat
assert len(connect(username="any", password=sys.argv[3]).show({}).changes) == 41

refused = problem_of(lambda: api.hold(seats.Hold(seat=99, person="Ada", seconds=1)))
assert (refused.status, refused.code, refused.may_be_applied) == (400, "INVALID", False), refused
assert problem_of(lambda: connect().show({})).status == 401

print("the seat is booked")
