"""Reading a location from a map link."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from commerce_agent.domain.services.text.map_links import ShortLink, find_map_link, read_map_link
from commerce_agent.domain.value_objects.delivery import Location

MONAS = Location(-6.175392, 106.827153)


@pytest.mark.parametrize(
    "url",
    [
        "https://maps.google.com/?q=-6.175392,106.827153",
        "https://maps.google.com/maps?q=-6.175392%2C106.827153&z=17",
        "https://maps.google.co.id/?q=-6.175392,106.827153",
        "http://maps.google.com.sg/?ll=-6.175392,106.827153",
        "https://www.google.com/maps?q=loc:-6.175392,106.827153",
        "https://www.google.com/maps/@-6.175392,106.827153,17z",
        "https://www.google.co.id/maps/@-6.175392,106.827153,17z?hl=id",
        "https://www.google.com/maps/place/Monas/@-6.175392,106.827153,17z/data=xyz",
        "https://www.google.com/maps/place/Monumen+Nasional/@-6.18,106.83,15z"
        "/data=!4m6!3m5!8m2!3d-6.175392!4d106.827153!16s",
        "https://www.google.com/maps/search/?api=1&query=-6.175392,106.827153",
        "https://www.google.com/maps/dir/?api=1&destination=-6.175392,106.827153",
        "https://www.google.com/maps/search/-6.175392,106.827153",
        "https://google.com/maps?q=-6.175392,106.827153",
        "www.google.com/maps?q=-6.175392,106.827153",
        "HTTPS://MAPS.GOOGLE.COM/?q=-6.175392,106.827153",
    ],
)
def test_a_link_to_a_map_says_where(url: str) -> None:
    assert read_map_link(url) == MONAS


@pytest.mark.parametrize(
    "url",
    [
        "https://maps.google.com/?q=Monas",
        "https://maps.google.com/?q=-96.1,106.8",
        "https://maps.google.com/?q=0,0",
        "https://maps.google.com/?q=-6.1,186.8",
        "https://www.google.com/search?q=-6.175392,106.827153",
        "https://www.google.com/mapsfake?q=-6.175392,106.827153",
        "https://maps.google.evil.example/?q=-6.175392,106.827153",
        "https://evil.example/maps.google.com/?q=-6.175392,106.827153",
        "https://maps.google.com@evil.example/?q=-6.175392,106.827153",
        "https://maps.google.com:8080/?q=-6.175392,106.827153",
        "https://mapsxgoogle.com/?q=-6.175392,106.827153",
        "ftp://maps.google.com/?q=-6.175392,106.827153",
        "https://goo.gl/abc",
        "https://maps.app.goo.gl/",
        "https://[::1/?q=1,2",
    ],
)
def test_anything_else_is_no_place(url: str) -> None:
    assert read_map_link(url) is None


@pytest.mark.parametrize(
    ("url", "followed"),
    [
        ("https://maps.app.goo.gl/AbC123?g_st=iw", "https://maps.app.goo.gl/AbC123"),
        ("http://goo.gl/maps/xYz", "https://goo.gl/maps/xYz"),
        ("https://g.co/kgs/xYz", "https://g.co/kgs/xYz"),
    ],
)
def test_a_short_link_is_to_be_followed_over_https(url: str, followed: str) -> None:
    assert read_map_link(url) == ShortLink(followed)


def test_the_link_is_found_in_what_a_customer_writes() -> None:
    text = (
        "alamatku di sini kak: (https://maps.google.com/?q=-6.175392,106.827153). rumah pagar biru"
    )

    assert find_map_link(text) == MONAS
    assert find_map_link("lihat https://shop.example/a dulu") is None
    assert find_map_link("maps.app.goo.gl/AbC123, ya") == ShortLink(
        "https://maps.app.goo.gl/AbC123"
    )


@given(st.text(max_size=300))
def test_no_text_is_too_odd_to_read(text: str) -> None:
    find_map_link(text)
    read_map_link(text)
