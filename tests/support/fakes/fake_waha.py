"""A WAHA server as a real HTTP server: three engines' shapes, scripted faults, a ledger.

    async with FakeWaha(engine="GOWS") as waha:
        waha.fault("/api/sendText", Status(500, done=True), Hang(), Reset(done=True))
        waha.sessions["default"].status = "SCAN_QR_CODE"      # every send answers 422
        ... waha.url, waha.api_key, waha.calls, waha.sent[chat], waha.texts(chat)

Faults are used up in the order of the calls to their path (of a path with a session in it, its end:
``/new-message-id``). ``done`` says whether the server does the thing before it fails to say so.
"""

import asyncio
import json
import time
from collections import defaultdict, deque
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import chain
from types import TracebackType
from typing import Any, Self
from urllib.parse import parse_qs, unquote, urlsplit

import httpx2

from tests.support.fakes import gows_store
from tests.support.fakes.waha_sender import WebhookSender
from tests.support.fakes.waha_webhooks import (
    SECRET,
    SHOP,
    Engine,
    Json,
    Webhook,
    Webhooks,
    as_waha_names,
    new_native_id,
)
from tests.support.servers.ports import free_port
from tests.support.waiting import TIMEOUT_SECONDS

API_KEY = "test-waha-key"
VERSION = "{0.tm_year}.{0.tm_mon}.1".format(time.gmtime())
"""Of this month, so that it never counts as old."""
OLD_VERSION = "2026.2.1"
PASSKEY_CHALLENGE = {
    "challenge": "Y2hhbGxlbmdl",
    "timeout": 60000,
    "rpId": "web.whatsapp.com",
    "allowCredentials": [{"id": "a2V5", "type": "public-key"}],
    "userVerification": "required",
}
_PNG = b"\x89PNG\r\n\x1a\n" + b"\x00" * 16


@dataclass(frozen=True, kw_only=True)
class Fault:
    """What goes wrong with one call. ``delay`` seconds pass before anything is done."""

    delay: float = 0.0
    done: bool = False


@dataclass(frozen=True)
class Status(Fault):
    """An answer with this status; without ``body`` the one WAHA would give, request included."""

    status: int = 500
    body: Any = None

    def __init__(
        self, status: int, body: Any = None, *, done: bool = False, delay: float = 0.0
    ) -> None:
        for name, value in (("status", status), ("body", body), ("done", done), ("delay", delay)):
            object.__setattr__(self, name, value)


@dataclass(frozen=True)
class Hang(Fault):
    """No answer, ever; the connection stays open."""


@dataclass(frozen=True)
class Reset(Fault):
    """The connection breaks off."""


@dataclass(frozen=True)
class Delay(Fault):
    """The right answer, late."""

    def __init__(self, seconds: float) -> None:
        object.__setattr__(self, "delay", seconds)
        object.__setattr__(self, "done", True)


@dataclass(frozen=True)
class Drip(Fault):
    """The right answer, one byte per ``every`` seconds: no wait for a byte is ever long."""

    every: float = 0.0

    def __init__(self, every: float) -> None:
        object.__setattr__(self, "every", every)
        object.__setattr__(self, "delay", 0.0)
        object.__setattr__(self, "done", True)


@dataclass(frozen=True, kw_only=True)
class WahaCall:
    """One line of the ledger."""

    index: int
    method: str
    path: str
    query: dict[str, str]
    json: Json
    at: float
    """Monotonic seconds."""
    wall: float
    """Seconds since the epoch, to compare with the database."""

    @property
    def chat(self) -> str | None:
        return self.json.get("chatId")


@dataclass(frozen=True, kw_only=True)
class Answered:
    """How a call was answered, and when (monotonic seconds)."""

    status: int
    at: float


@dataclass(frozen=True, kw_only=True)
class Sent:
    """A message that reached WhatsApp."""

    index: int
    """The call's place in the ledger."""
    session: str
    chat: str
    native_id: str
    kind: str
    """``sendText`` and so on."""
    text: str | None
    json: Json


@dataclass
class FakeSession:
    """A session; ``status`` other than WORKING makes everything that needs the phone a 422."""

    status: str = "WORKING"
    me: str = SHOP
    me_lid: str | None = None
    config: Json | None = None
    """As the last POST or PUT left it."""
    linked: bool = True
    """False after a logout: a start then ends in SCAN_QR_CODE."""
    after_passkey: str = "WORKING"
    connected: bool = True
    """False if GOWS has lost its socket unnoticed: the status stays, and sends answer 500."""
    after_restart: str = "WORKING"
    """``STARTING`` for a session that a restart does not help."""
    presence: str = "offline"
    """Each call that reaches WhatsApp sets it to ``online``, and WAHA's 25 seconds do not pass
    here. WAHA never ends an ``online`` that was asked for."""
    history: defaultdict[str, list[Json]] = field(default_factory=lambda: defaultdict(list))
    """Its own messages by chat. It also sees those of `FakeWaha.remember`."""
    contacts: dict[str, Json] = field(default_factory=dict)
    """``name``, which is the saved one, and ``pushname`` by address."""
    arriving: list[tuple[float, Json]] = field(default_factory=list)
    undelivered: list[Webhook] = field(default_factory=list)
    """What WhatsApp keeps for it while it is stopped."""

    def link(self, *batches: list[Json], every: float = 1.0) -> None:
        """Link the phone. Its old messages follow in batches, with no event and no end signal."""
        self.status = "WORKING"
        self.linked = True
        for number, batch in enumerate(batches, start=1):
            due = time.monotonic() + number * every
            self.arriving += [(due, payload) for payload in batch]

    def receive_history(self) -> None:
        while self.arriving and self.arriving[0][0] <= time.monotonic():
            _, payload = self.arriving.pop(0)
            self.history[payload["id"].split("_")[1]].append(payload)


@dataclass(kw_only=True)
class _Echo:
    url: str
    secret: str
    client: httpx2.AsyncClient
    acks: tuple[int, ...]
    before_answer: bool


@dataclass(frozen=True)
class _Answer:
    status: int
    body: bytes
    content_type: str = "application/json"
    drip: float = 0.0


class _Broken(Exception):
    """The connection is cut here."""


class FakeWaha:
    """The server. ``history_status`` other than 200 is an engine without history."""

    def __init__(self, *, engine: Engine = "NOWEB", api_key: str = API_KEY, port: int = 0) -> None:
        self.port = port  # 0: any that is free
        self.engine: Engine = engine
        self.version = VERSION
        """With `OLD_VERSION`, it refuses what the free edition then refused."""
        self.api_key = self._own_key = api_key
        self.calls: list[WahaCall] = []
        self.answers: dict[int, Answered] = {}
        """By the call's place in the ledger; of a call that got none there is none."""
        self.sent: defaultdict[str, list[Sent]] = defaultdict(list)
        self.sessions: dict[str, FakeSession] = defaultdict(FakeSession)
        """Any name is a working session until a test says otherwise."""
        self.unknown_sessions: set[str] = set()
        self.lids: dict[str, str] = {}
        self.files: dict[str, tuple[bytes, str]] = {}
        self.history: defaultdict[str, list[Json]] = defaultdict(list)
        self.history_status = 200
        self.history_pending = False
        """True while a linked phone has yet to send its history: the session works without it."""
        self.refusals: dict[str, int] = {}
        """WhatsApp's error code by chat: 463 is a time lock, 475 a cap. GOWS reports a 500."""
        self.echoes: list[tuple[Webhook, int]] = []
        """What the echo mode delivered, with the receiver's status."""
        self.sender = WebhookSender()
        self.stores_edits = True
        """False for GOWS 1.0.42, whose history keeps a message's first text."""
        self.unlinked: list[str] = []
        """The deleted sessions whose phones were told. A stopped one tells nobody."""
        self._faults: defaultdict[str, deque[Fault]] = defaultdict(deque)
        self._open: set[asyncio.Task[None]] = set()
        self._echo: _Echo | None = None

    async def __aenter__(self) -> Self:
        self.port = self.port or free_port()
        self._server = await asyncio.start_server(self._serve, "127.0.0.1", self.port, backlog=1024)
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._server.close()
        for task in tuple(self._open):
            task.cancel()
        await asyncio.gather(*self._open, return_exceptions=True)
        await self._server.wait_closed()
        if self._echo is not None:
            await self._echo.client.aclose()

    def begin_anew(self, *, engine: Engine | None = None) -> None:
        """Forget everything that was sent, scripted or set; the address stays."""
        self.engine = engine or self.engine
        self.api_key = self._own_key
        self.version = VERSION
        self.history_status = 200
        self.history_pending = False
        self.stores_edits = True
        for kept in (
            self.calls, self.answers, self.sent, self.sessions, self.unknown_sessions, self.lids,
            self.files, self.history, self.echoes, self.refusals, self._faults, self.unlinked,
            self.sender.waiting,
        ):  # fmt: skip
            kept.clear()  # type: ignore[attr-defined]
        self._echo = None

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def host(self) -> str:
        """As OUTBOUND_ALLOW_HOSTS wants it."""
        return f"127.0.0.1:{self.port}"

    @property
    def address_pattern(self) -> str:
        """What the base_url of a channel on this server matches, as PostgreSQL reads patterns."""
        return f":{self.port}(/|$)"

    def client(self, api_key: str | None = None) -> httpx2.AsyncClient:
        """A plain client with address and key set; the caller closes it."""
        return httpx2.AsyncClient(
            base_url=self.url,
            headers={"x-api-key": api_key or self.api_key},
            timeout=TIMEOUT_SECONDS,
            trust_env=False,
        )

    def fault(self, path: str, *faults: Fault) -> None:
        """Let the next calls to ``path`` go wrong, one each."""
        self._faults[path].extend(faults)

    def texts(self, chat: str | None = None) -> list[str | None]:
        """What was sent, in order, to one chat or to all."""
        sent = [one for chats in self.sent.values() for one in chats]
        chosen = sent if chat is None else self.sent[chat]
        return [one.text for one in sorted(chosen, key=lambda one: one.index)]

    def paths(self, *endings: str) -> list[str]:
        """The last segments of all calls in order, or of those with these endings only."""
        names = [call.path.rpartition("/")[2] for call in self.calls]
        return [name for name in names if not endings or name in endings]

    def echo(
        self,
        url: str,
        *,
        secret: str = SECRET,
        acks: tuple[int, ...] = (1, 2, 3),
        before_answer: bool = False,
        client: httpx2.AsyncClient | None = None,
    ) -> None:
        """From now on report each sent message to ``url``, as WAHA's webhook does: ``message.any``
        with source api, then its acks. ``client`` may go straight into an ASGI app."""
        own = client or httpx2.AsyncClient(timeout=TIMEOUT_SECONDS, trust_env=False)
        self._echo = _Echo(
            url=url, secret=secret, client=own, acks=acks, before_answer=before_answer
        )

    def remember(self, chat: str, *payloads: Json) -> None:
        """Put messages into a chat's history on every session, as if nobody had listened."""
        self.history[chat].extend(payloads)

    def happens(self, *events: Webhook) -> None:
        """Let WhatsApp report something to a session, which stores it and gives it to `sender`."""
        for event in events:
            name, payload = event.json["session"], event.json["payload"]
            session = self.sessions[name]
            if session.status == "STOPPED":
                session.undelivered.append(event)
                continue
            if event.json["event"] == "message.any":
                session.history[payload["id"].split("_")[1]].append(payload)
            elif event.json["event"] == "message.edited" and self.stores_edits:
                for stored in chain(*session.history.values()):
                    if stored["id"].endswith(f"_{payload['editedMessageId']}"):
                        stored["body"] = payload["body"]
            self.sender.add(session.config, event)

    def set_status(self, name: str, *statuses: str) -> None:
        """Take a session through these statuses, with a webhook for each."""
        session = self.sessions[name]
        for status in statuses:
            session.status = status
            self.sender.add(session.config, self._hooks(name).session_status(status))
        undelivered, session.undelivered = session.undelivered, []
        self.happens(*undelivered)

    def restart(self) -> None:
        """Restart the server, which forgets its retries and starts the sessions that ran."""
        self.sender.waiting.clear()
        for name, session in self.sessions.items():
            if session.status != "STOPPED":
                self.set_status(name, "STARTING", session.status)

    # -- the wire -------------------------------------------------------------------------------

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.current_task()
        assert task is not None
        self._open.add(task)
        try:
            while True:
                await self._exchange(reader, writer)
        except _Broken:
            writer.transport.abort()
        except ConnectionError, asyncio.IncompleteReadError, asyncio.CancelledError:
            pass  # the client went away, or the server ends
        finally:
            self._open.discard(task)
            writer.close()
            with suppress(ConnectionError):
                await writer.wait_closed()

    async def _exchange(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        lines = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").split("\r\n")
        method, target, _ = lines[0].split(" ", 2)
        headers = {
            name.lower(): value.strip()
            for name, _, value in (line.partition(":") for line in lines[1:] if line)
        }
        body = await reader.readexactly(int(headers.get("content-length", 0)))
        parts = urlsplit(target)
        call = WahaCall(
            index=len(self.calls),
            method=method,
            path=parts.path,
            query={key: values[0] for key, values in parse_qs(parts.query).items()},
            json=json.loads(body) if body else {},
            at=time.monotonic(),
            wall=time.time(),
        )
        answer = await self._answer(call, headers.get("x-api-key", ""))
        self.answers[call.index] = Answered(status=answer.status, at=time.monotonic())
        head = (
            f"HTTP/1.1 {answer.status} X\r\ncontent-type: {answer.content_type}\r\n"
            f"content-length: {len(answer.body)}\r\n\r\n".encode()
        )
        if not answer.drip:
            writer.write(head + answer.body)
            await writer.drain()
            return
        for byte in head + answer.body:
            writer.write(bytes([byte]))
            await writer.drain()
            await asyncio.sleep(answer.drip)

    async def _answer(self, call: WahaCall, key: str) -> _Answer:
        self.calls.append(call)
        fault = self._next_fault(call.path)
        if fault is None:
            return await self._do(call, key)
        await asyncio.sleep(fault.delay)
        answer = await self._do(call, key) if fault.done else None
        match fault:
            case Status():
                return _json(fault.status, fault.body or _error(call, fault.status))
            case Hang():
                await asyncio.Event().wait()
            case Reset():
                raise _Broken
            case Drip():
                assert answer is not None
                return replace(answer, drip=fault.every)
        assert answer is not None
        return answer

    def _next_fault(self, path: str) -> Fault | None:
        for ending, faults in self._faults.items():
            if faults and path.endswith(ending):
                return faults.popleft()
        return None

    # -- what the server does ---------------------------------------------------------------------

    async def _do(self, call: WahaCall, key: str) -> _Answer:
        if call.path == "/ping":
            return _json(200, {"message": "pong"})
        if key != self.api_key:
            return _json(401, {"message": "Unauthorized", "statusCode": 401})
        steps = [unquote(step) for step in call.path.split("/")[2:]]
        if self.version == OLD_VERSION and (message := self._old_refusal(steps)):
            return _json(422, {"message": message, "statusCode": 422})
        match call.method, steps:
            case "POST", [kind] if kind.startswith("send") and kind != "sendSeen":
                return await self._send(call, kind)
            case "POST", ["sendSeen" | "startTyping" | "stopTyping"]:
                return self._needs_phone(call) or _json(201, {"result": True})
            case "POST", [session, "presence"]:
                return self._set_presence(call, session)
            case "POST", [session, "chats", _, "unread"]:
                return self._needs_phone(call, session) or _json(201, {})
            case "GET", ["server", "version"]:
                return _json(200, {"version": self.version, "engine": self.engine, "tier": "CORE"})
            case _, ["sessions", *rest]:
                return self._session(call, rest)
            case "GET", ["files", *_]:
                return self._file(call.path)
            case "GET", [session, "new-message-id"]:
                return self._new_id(session)
            case _, [session, "auth", *step]:
                return self._auth(call, session, "/".join(step))
        return self._read_store(call, steps)

    def _read_store(self, call: WahaCall, steps: list[str]) -> _Answer:
        is_read = bool({"lids", "chats", "contacts"}.intersection(steps[:2]))
        if is_read and (refused := self._not_working(call.query.get("session", steps[0]))):
            return refused
        match call.method, steps:
            case "GET", [_, "lids", lid]:
                lid = lid if "@" in lid else f"{lid}@lid"
                return _json(200, {"lid": lid, "pn": self.lids.get(lid)})
            case "GET", [_, "lids", "pn", phone]:
                lids = {pn: lid for lid, pn in self.lids.items()}
                return _json(200, {"lid": lids.get(phone), "pn": phone})
            case "GET", [_, "lids"]:
                return _json(200, _page([{"lid": k, "pn": v} for k, v in self.lids.items()], call))
            case "GET", ["contacts", "all"]:
                return self._contacts(call)
            case "GET", [session, "chats", *rest]:
                return self._chats(call, self.sessions[session], rest)
        return _json(404, {"message": f"Cannot {call.method} {call.path}", "statusCode": 404})

    def _set_presence(self, call: WahaCall, session: str) -> _Answer:
        if call.json.get("presence") not in ("online", "offline") or call.chat:
            return _json(400, _error(call, 400))
        if refused := self._not_working(session):
            return refused
        if not self.sessions[session].connected:
            return _json(500, _error(call, 500, "2 UNKNOWN: websocket not connected"))
        self.sessions[session].presence = call.json["presence"]
        return _Answer(201, b"")

    def _old_refusal(self, steps: list[str]) -> str | None:
        match steps:
            case ["sendImage" | "sendFile" | "sendVoice" | "sendVideo"]:
                return f"The feature is available only in Plus version for '{self.engine}' engine."
            case ["sessions", name, *_] if name != "default":
                return "WAHA Core support only 'default' session. Please get WAHA PLUS version."
            case ["sessions", name, "start"] if self.sessions[name].status != "STOPPED":
                return f"Session '{name}' is already started."
        return None

    def _needs_phone(self, call: WahaCall, session: str = "default") -> _Answer | None:
        session = str(call.json.get("session", session))
        refused = self._not_working(session)
        if refused is None:
            self.sessions[session].presence = "online"
        return refused

    def _not_working(self, session: str) -> _Answer | None:
        status = None if session in self.unknown_sessions else self.sessions[session].status
        if status == "WORKING":
            return None
        body = {
            "error": "Session status is not as expected. Try again later or restart the session",
            "session": session,
            "status": status,
            "expected": ["WORKING"],
        }
        return _json(422, body)

    async def _send(self, call: WahaCall, kind: str) -> _Answer:
        refused = self._needs_phone(call)
        if refused is not None:
            return refused
        if not self.sessions[str(call.json["session"])].connected:
            cause = "2 UNKNOWN: failed to send message node: websocket not connected"
            return _json(500, _error(call, 500, cause))
        if code := self.refusals.get(call.json["chatId"]):
            return _json(500, _error(call, 500, f"2 UNKNOWN: server returned error {code}"))
        sent = Sent(
            index=call.index,
            session=str(call.json["session"]),
            chat=str(call.json["chatId"]),
            native_id=str(call.json.get("id") or new_native_id()),
            kind=kind,
            text=call.json.get("text") or call.json.get("caption"),
            json=call.json,
        )
        self.sent[sent.chat].append(sent)
        self.sessions[sent.session].history[sent.chat].append(self._own(sent).json["payload"])
        if self._echo is not None and self._echo.before_answer:
            await self._report(self._echo, sent)
        elif self._echo is not None:
            task = asyncio.create_task(self._report(self._echo, sent))
            self._open.add(task)
            task.add_done_callback(self._open.discard)
        return _json(201, self._send_answer(sent))

    def _hooks(self, session: str, secret: str = SECRET) -> Webhooks:
        own = self.sessions[session]
        return Webhooks(
            engine=self.engine, session=session, secret=secret, me=own.me, me_lid=own.me_lid
        )

    def _own(self, sent: Sent, secret: str = SECRET) -> Webhook:
        return self._hooks(sent.session, secret).own(
            sent.text or "", source="api", chat=sent.chat, native_id=sent.native_id
        )

    async def _report(self, echo: _Echo, sent: Sent) -> None:
        hooks = self._hooks(sent.session, echo.secret)
        deliveries = [self._own(sent, echo.secret)]
        deliveries += [hooks.ack(sent.native_id, level, chat=sent.chat) for level in echo.acks]
        for delivery in deliveries:
            answer = await echo.client.post(
                echo.url, content=delivery.body, headers=delivery.headers
            )
            self.echoes.append((delivery, answer.status_code))

    def _send_answer(self, sent: Sent) -> Json:
        full = f"true_{sent.chat}_{sent.native_id}"
        if self.engine == "WEBJS":
            parts = {"fromMe": True, "remote": sent.chat, "id": sent.native_id}
            return {"id": parts | {"_serialized": full}, "ack": 0}
        if self.engine == "NOWEB":
            jid = sent.chat.replace("@c.us", "@s.whatsapp.net")
            return {
                "key": {"remoteJid": jid, "fromMe": True, "id": sent.native_id},
                "messageTimestamp": str(int(time.time())),
                "status": "PENDING",
                "message": {},
            }
        return {"id": full, "_data": {}}

    def _session(self, call: WahaCall, rest: list[str]) -> _Answer:
        if not rest:
            if call.method == "POST":
                return self._create(call.json)
            return _json(200, [self._session_info(name) for name in self.sessions])
        name, *action = rest
        if name in self.unknown_sessions:
            return _json(404, {"message": "Session not found", "statusCode": 404})
        match action:
            case [] if call.method == "PUT":
                self.sessions[name].config = call.json["config"]
            case [] if call.method == "DELETE":
                if self.sessions.pop(name, FakeSession()).status == "WORKING":
                    self.unlinked.append(name)
                self.unknown_sessions.add(name)
                return _Answer(200, b"")
            case ["start"] if self.sessions[name].status != "STOPPED":
                pass  # also a session that has failed counts as running
            case ["start" | "restart"]:
                session = self.sessions[name]
                session.connected = True
                status = session.after_restart if session.linked else "SCAN_QR_CODE"
                self.set_status(name, "STARTING", status)
            case ["logout"]:
                self.sessions[name].linked = False
                if self.sessions[name].status != "STOPPED":
                    self.sessions[name].status = "SCAN_QR_CODE"
            case ["stop"]:
                self.set_status(name, "STOPPED")
        return _json(201 if call.method == "POST" else 200, self._session_info(name))

    def _create(self, wanted: Json) -> _Answer:
        name = wanted["name"]
        if name in self.sessions and name not in self.unknown_sessions:
            return _json(422, {"message": f"Session '{name}' already exists", "statusCode": 422})
        self.unknown_sessions.discard(name)
        self.sessions[name] = FakeSession(config=wanted.get("config"))
        return _json(201, self._session_info(name))

    def _session_info(self, name: str) -> Json:
        session = self.sessions[name]
        me = {"id": session.me, "lid": session.me_lid, "pushName": "Shop"}
        engine: Json = {"engine": self.engine}
        if self.engine == "GOWS":
            engine["gows"] = {"found": True, "connected": session.connected}
            me["jid"] = session.me.replace("@c.us", ":12@s.whatsapp.net")
        return {
            "name": name,
            "status": session.status,
            "config": session.config or {},
            "me": me if session.status == "WORKING" else None,
            "presence": session.presence,
            "engine": {} if session.status == "STOPPED" else engine,
        }

    def _file(self, path: str) -> _Answer:
        found = self.files.get(path)
        if found is None:
            return _json(404, {"error": {"code": 404, "key": "FILE_NOT_FOUND"}})
        return _Answer(200, *found)

    def _new_id(self, session: str) -> _Answer:
        if self.engine == "WEBJS":
            return _json(501, {"message": "Not implemented by engine", "statusCode": 501})
        return _json(200, {"id": new_native_id()})

    def _auth(self, call: WahaCall, name: str, step: str) -> _Answer:
        session = FakeSession(status="") if name in self.unknown_sessions else self.sessions[name]
        match call.method, step, session.status:
            case "GET", "qr", "SCAN_QR_CODE":
                return _Answer(200, _PNG, "image/png")
            case "POST", "request-code", "SCAN_QR_CODE":
                if not str(call.json.get("phoneNumber")).isdigit():
                    return _json(400, _error(call, 400))
                return _json(201, {"code": "ABCD-ABCD"})
            case "GET", "passkey/challenge", "PASSKEY_REQUIRED":
                return _json(200, PASSKEY_CHALLENGE)
            case "POST", "passkey", "PASSKEY_REQUIRED":
                signed = call.json.get("response", {}).keys()
                if not {"clientDataJSON", "authenticatorData", "signature"} <= signed:
                    return _json(400, _error(call, 400))
                session.status = session.after_passkey
                return _Answer(201, b"")
            case "GET", "passkey/confirmation", "PASSKEY_CONFIRMATION_REQUIRED":
                return _json(200, {"code": "1234"})
            case "POST", "passkey/confirm", "PASSKEY_CONFIRMATION_REQUIRED":
                session.status = "WORKING"
                return _Answer(201, b"")
        return _json(422, {"error": "not now", "session": name, "status": session.status})

    def _history_of(self, session: FakeSession) -> gows_store.History:
        session.receive_history()
        history: gows_store.History = defaultdict(list)
        if self.history_pending:
            return history
        for chat, payloads in (*self.history.items(), *session.history.items()):
            history[chat] += payloads
        return history

    def _contacts(self, call: WahaCall) -> _Answer:
        if self.history_status != 200:
            return _json(self.history_status, {"message": "Enable the store", "statusCode": 400})
        contacts = self.sessions[call.query["session"]].contacts
        rows = [{"id": key, "name": "", "pushname": ""} | contacts[key] for key in sorted(contacts)]
        if self.engine == "GOWS" and int(call.query.get("offset", 0)) > len(rows):
            return _json(500, _error(call, 500, "13 INTERNAL: slice bounds out of range"))
        return _json(200, _page(rows, call))

    def _chats(self, call: WahaCall, session: FakeSession, rest: list[str]) -> _Answer:
        if self.history_status != 200:
            return _json(self.history_status, {"message": "Enable the store", "statusCode": 400})
        if not rest and call.query.get("sortBy") not in (
            None,
            "conversationTimestamp",
            "id",
            "name",
        ):
            return _json(400, _error(call, 400))
        if self.engine == "GOWS":
            return self._gows_chats(call, session, rest)
        history = self._history_of(session)
        match rest:
            case []:
                return _json(200, self._chat_list(call, history))
            case [chat, "messages"]:
                return _json(200, self._messages(history[chat], call))
            case [chat, "messages", full_id]:
                native = full_id.split("_")[-1]
                for payload in history[chat]:
                    if payload["id"].endswith(f"_{native}"):
                        return _json(200, payload)
        return _json(404, {"message": "Message not found", "statusCode": 404})

    def _gows_chats(self, call: WahaCall, session: FakeSession, rest: list[str]) -> _Answer:
        config = session.config or {}
        stored = gows_store.stored(self._history_of(session), config)
        listed = gows_store.listed(stored, self.lids)
        shape = gows_store.without_files if call.query.get("downloadMedia") == "false" else dict
        match rest:
            case []:
                chats = self._chat_list(call, listed)
                for chat in chats:
                    chat["name"] = gows_store.chat_name(chat["id"], session.contacts)
                return _json(200, [] if gows_store.is_switched_off(config, "chats") else chats)
            case [chat, "messages"]:
                everything = list(chain(*listed.values()))
                payloads = everything if chat == "all" else listed[self.lids.get(chat, chat)]
                return _json(200, [shape(payload) for payload in self._messages(payloads, call)])
            case [_, "messages", full_id]:  # the id alone decides, whatever the chat
                native = full_id.split("_")[:3][-1]
                for payload in chain(*stored.values()):
                    if native in payload["id"].split("_"):
                        return _json(200, shape(payload))
                cause = f"2 UNKNOWN: error getting message by id {native}: not found"
                return _json(500, _error(call, 500, cause))
        return _json(404, _error(call, 404))

    def _chat_list(self, call: WahaCall, history: gows_store.History) -> list[Json]:
        latest = {
            chat: max(float(message["timestamp"]) for message in messages)
            for chat, messages in history.items()
            if messages
        }
        by_time = call.query.get("sortBy") == "conversationTimestamp"
        chats = sorted(
            latest,
            key=lambda chat: latest[chat] if by_time else chat,
            reverse=call.query.get("sortOrder") == "desc",
        )
        return _page([self._chat(chat, int(latest[chat])) for chat in chats], call)

    def _chat(self, chat: str, at: int) -> Json:
        if self.engine == "WEBJS":
            user, _, server = chat.partition("@")
            return {"id": {"server": server, "user": user, "_serialized": chat}, "timestamp": at}
        is_raw = self.engine == "NOWEB"
        jid = chat.replace("@c.us", "@s.whatsapp.net") if is_raw else as_waha_names(chat)
        return {"id": jid, "name": None, "conversationTimestamp": at}

    def _messages(self, payloads: list[Json], call: WahaCall) -> list[Json]:
        since = float(call.query.get("filter.timestamp.gte", 0))
        until = float(call.query.get("filter.timestamp.lte", "inf"))
        own = call.query.get("filter.fromMe")
        found = [
            payload
            for payload in payloads
            if since <= float(payload["timestamp"]) <= until
            and (own is None or str(payload["fromMe"]).lower() == own)
        ]
        newest_first = call.query.get("sortOrder", "desc") == "desc"
        found.sort(key=lambda payload: float(payload["timestamp"]), reverse=newest_first)
        # WAHA drops these after paging, so a page can be short without being the last
        return [each for each in _page(found, call) if "protocolMessage" not in str(each["_data"])]


def _page(items: list[Json], call: WahaCall) -> list[Json]:
    offset = int(call.query.get("offset", 0))
    limit = int(call.query.get("limit", 20))
    return items[offset : offset + limit]


def _json(status: int, body: Any) -> _Answer:
    return _Answer(status, json.dumps(body).encode())


def _error(call: WahaCall, status: int, cause: str = "scripted fault") -> Json:
    """WAHA's own error; a 500 repeats the whole request."""
    if status < 500:
        return {"message": "Bad Request", "statusCode": status}
    return {
        "statusCode": status,
        "timestamp": "2026-07-24T10:00:00.000Z",
        "exception": {"message": cause, "name": "Error", "stack": "…"},
        "request": {"path": call.path, "method": call.method, "body": call.json, "query": {}},
        "version": {"version": "2026.7.1"},
    }
