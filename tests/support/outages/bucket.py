"""As much of S3 as media and a small backup need, in memory."""

from aiohttp import web

REJECTION = (403, b"<Error><Code>InvalidAccessKeyId</Code></Error>")
_HEADERS = {"ETag": '"1"', "Last-Modified": "Thu, 01 Jan 2026 00:00:00 GMT"}


class FakeBucket:
    def __init__(self):
        self.objects = {}

    async def handle(self, request):
        key = request.path.removeprefix("/").partition("/")[2]
        match request.method:
            case "GET" if "list-type" in request.query:
                return self._list(request.query.get("prefix", ""))
            case "GET" | "HEAD":
                return self._get(key, request)
            case "PUT":
                self.objects[key] = await request.content.read()
                return web.Response(headers=_HEADERS)
            case "DELETE":
                self.objects.pop(key, None)
                return web.Response(status=204)
            case "POST" if "delete" in request.query:
                return self._delete(await request.text())
        return web.Response(status=501)

    def _delete(self, body):
        keys = [part.partition("</Key>")[0] for part in body.split("<Key>")[1:]]
        for key in keys:
            self.objects.pop(key, None)

        deleted = "".join(f"<Deleted><Key>{key}</Key></Deleted>" for key in keys)
        return web.Response(text=f"<DeleteResult>{deleted}</DeleteResult>")

    def _list(self, prefix):
        entries = "".join(
            f"<Contents><Key>{key}</Key><Size>{len(data)}</Size>"
            "<LastModified>2026-01-01T00:00:00Z</LastModified></Contents>"
            for key, data in sorted(self.objects.items())
            if key.startswith(prefix)
        )
        return web.Response(text=f"<ListBucketResult>{entries}</ListBucketResult>")

    def _get(self, key, request):
        data = self.objects.get(key)
        if data is None:
            return web.Response(status=404, text="<Error><Code>NoSuchKey</Code></Error>")
        if "Range" not in request.headers:
            return web.Response(body=data, headers=_HEADERS)

        start, end, _ = request.http_range.indices(len(data))
        headers = _HEADERS | {"Content-Range": f"bytes {start}-{end - 1}/{len(data)}"}
        return web.Response(status=206, body=data[start:end], headers=headers)
