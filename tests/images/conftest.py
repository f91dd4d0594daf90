"""The four images, built once."""

from collections.abc import Iterator, Mapping

import pytest

from tests.images.buildah import Image, open_buildah
from tests.support.servers.compose import OURS


@pytest.fixture(scope="session")
def images(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Mapping[str, Image]]:
    with open_buildah(tmp_path_factory.mktemp("images")) as buildah:
        yield {service: buildah.build(service) for service in OURS}
