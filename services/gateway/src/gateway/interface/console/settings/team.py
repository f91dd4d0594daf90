"""The team page: members, invitations, password links, rights and two-step sign-in."""

from typing import Annotated, Any, Final
from urllib.parse import quote

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.member import AlreadyMember, BadEmail, Member
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import MemberPreset, Right, Role, Visibility
from gateway.application.services.auth.password_links import IssuedLink
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import N_, _
from shared.kernel import limits

router = console_router("/console/settings/team", Scope.MEMBERS_WRITE, fresh=True)

ROLES: Final = {
    MemberPreset.CHAT: (N_("Chats"), N_("Answers chats and tickets, and manages orders.")),
    MemberPreset.PACKING: (
        N_("Packing"),
        N_("Packs and ships. Sees no chats and changes no order."),
    ),
    MemberPreset.CASHIER: (
        N_("Cashier"),
        N_("Manages orders, takes cash and checks proofs. No chats."),
    ),
    Role.AGENT: (
        N_("All daily work"),
        N_(
            "Answers chats, handles orders and tickets, and sets stock. Sees every customer with "
            "their number and spending, and every order with its payments. Sees no reports or "
            "cost prices, and in the cash book at most their own entries."
        ),
    ),
    Role.ADMIN: (
        N_("Admin"),
        N_(
            "Also sees all chats, the reports and all money received. Changes products, prices, "
            "bank accounts, settings and the team."
        ),
    ),
    Role.OWNER: (
        N_("Owner"),
        N_("Also manages other owners, passwords and API keys, and reads the audit log."),
    ),
}
"""The choices of one question, so a preset stands for the role ``agent`` with that preset."""
VISIBILITIES: Final = {
    Visibility.ALL: N_("All chats"),
    Visibility.TEAM: N_("Their team's chats and unassigned ones"),
    Visibility.OWN: N_("Only chats assigned to them"),
}


class MemberForm(FormModel):
    name: str = Field(min_length=1, max_length=limits.MEMBER_NAME)
    role: Role | MemberPreset = Role.AGENT
    team: str = Field(default="", max_length=limits.TEAM)
    sees: Visibility = Visibility.ALL
    rights: list[Right] = Field(default=[], max_length=len(Right))
    rights_of: MemberPreset | None = None
    """The preset whose rights the form showed. Another one starts with its default rights."""

    def arguments(self) -> dict[str, Any]:
        values = self.model_dump(exclude={"rights", "rights_of"})
        if isinstance(self.role, Role):
            return values
        rights = self.rights if self.rights_of is self.role else None
        return values | {"role": Role.AGENT, "preset": self.role, "rights": rights}


class InvitationForm(MemberForm):
    email: str = Field(max_length=limits.EMAIL)


class RightsForm(FormModel):
    refund: bool = False
    export: bool = False
    discount: bool = False
    take_cash: bool = False
    check_proofs: bool = False


@router.get("")
async def team_page(view: CurrentView) -> Response:
    return await view.page(
        "console/settings/team.html",
        members=await view.services.staff.list(view.tenant_id),
        rights=await view.services.staff.agent_rights(view.tenant_id),
        expiries=await view.services.password_links.expiries(view.tenant_id),
        enrolled=await view.services.two_factor.enrolled(view.tenant_id),
        two_factor_required=await view.services.two_factor.is_required(view.tenant_id),
        roles=ROLES,
        visibilities=VISIBILITIES,
    )


@router.post("/rights")
async def set_agent_rights(view: CurrentView, form: Annotated[RightsForm, Form()]) -> Response:
    changes = {Right(name): granted for name, granted in form}
    await view.services.staff.change_agent_rights(view.tenant_id, changes, by=view.caller)
    return done(_("Saved"))


@router.post("/two-factor")
async def require_two_factor(
    view: CurrentView, required: Annotated[bool, Form()] = False
) -> Response:
    view.require(Scope.ALL)
    await view.services.two_factor.set_required(view.tenant_id, required=required, by=view.caller)
    return done(_("Saved"))


@router.get("/new")
async def invitation_dialog(view: CurrentView) -> Response:
    return await _member_dialog(view, None)


@router.post("")
async def invite(view: CurrentView, form: Annotated[InvitationForm, Form()]) -> Response:
    with errors_on("email", BadEmail, AlreadyMember):
        link = await view.services.password_links.invite(
            view.tenant_id, **form.arguments(), by=view.caller
        )
    return _link_dialog(view, link)


@router.get("/{member_id}")
async def member_dialog(view: CurrentView, member_id: UserId) -> Response:
    return await _member_dialog(view, await view.services.staff.get(view.tenant_id, member_id))


@router.post("/{member_id}")
async def update_member(
    view: CurrentView, member_id: UserId, form: Annotated[MemberForm, Form()]
) -> Response:
    member = await view.services.staff.change(
        view.tenant_id, member_id, **form.arguments(), sets_preset=True, by=view.caller
    )
    is_self = member_id == view.caller.member_id
    if is_self and member.role is Role.AGENT:
        return done(_("Saved"), go_to="/console/settings")
    return done(_("Saved"), reload=is_self)


@router.post("/{member_id}/link")
async def issue_link(view: CurrentView, member_id: UserId) -> Response:
    links = view.services.password_links
    return _link_dialog(view, await links.issue(view.tenant_id, member_id, by=view.caller))


@router.post("/{member_id}/reset-two-factor")
async def reset_two_factor(view: CurrentView, member_id: UserId) -> Response:
    view.require(Scope.ALL)
    member = await view.services.staff.get(view.tenant_id, member_id)
    await view.services.two_factor.reset(view.tenant_id, member.id, by=view.caller)
    return done(_("Two-step sign-in is off."))


@router.post("/{member_id}/deactivate")
async def deactivate(view: CurrentView, member_id: UserId) -> Response:
    member = await view.services.staff.change(
        view.tenant_id, member_id, active=False, by=view.caller
    )
    return done(_("%(name)s no longer has access.", name=member.name))


@router.post("/{member_id}/reactivate")
async def reactivate(view: CurrentView, member_id: UserId) -> Response:
    member = await view.services.staff.change(
        view.tenant_id, member_id, active=True, by=view.caller
    )
    return done(_("%(name)s has access again.", name=member.name))


async def _member_dialog(view: CurrentView, person: Member | None) -> Response:
    members = await view.services.staff.list(view.tenant_id)
    is_owner = view.caller.may(Scope.ALL)
    keys = await view.services.authentication.api_keys.list(view.tenant_id)
    return view.fragment(
        "console/settings/member.html",
        person=person,
        enrolled=await view.services.two_factor.enrolled(view.tenant_id),
        keys=[key.name for key in keys if person and key.active and key.created_by == person.id],
        roles=[
            (role, _(label), _(hint))
            for role, (label, hint) in ROLES.items()
            if is_owner or role is not Role.OWNER
        ],
        visibilities=[(each, _(label)) for each, label in VISIBILITIES.items()],
        teams=sorted({member.team for member in members if member.team}),
    )


def _link_dialog(view: CurrentView, link: IssuedLink) -> Response:
    # without a public https address, the configured one may be internal, as it is in Compose
    url = link.url
    if not url.startswith("https://"):
        url = str(view.request.base_url).rstrip("/") + link.path
    message = _(
        "Hello %(name)s, choose your password for %(shop)s here: %(url)s",
        name=link.member.name,
        shop=view.shop.name,
        url=url,
    )
    share = f"https://wa.me/?text={quote(message, safe='')}"
    sends_email = view.services.password_links.sends_email
    return view.secret(
        "console/settings/link.html", link=link, url=url, share=share, sends_email=sends_email
    )
