"""What a replica checks before it believes a message."""

from collections.abc import Iterable

from labkit import NodeId
from labkit.pbft import (
    NULL_DIGEST,
    Assignment,
    Certificate,
    Digest,
    NewView,
    PrePrepare,
    Request,
    Signed,
    ViewChange,
)


def digest_of(request: Signed[Request] | None) -> Digest:
    return NULL_DIGEST if request is None else request.content.digest


def carried_over(
    votes: Iterable[Signed[ViewChange]], view: int
) -> dict[Assignment, Signed[Request] | None]:
    """What a new view must propose, in the order of the sequence numbers.

    Each one gets the request that was prepared in the highest view, or else the null request.
    """
    proposals = [each.pre_prepare for vote in votes for each in vote.content.certificates]
    # A request from a higher view comes later, and so replaces one from a lower view.
    proposals.sort(key=lambda proposal: proposal.assignment.content.view)
    requests = {proposal.assignment.content.sequence: proposal.request for proposal in proposals}
    return {
        Assignment(view, sequence, digest_of(requests.get(sequence))): requests.get(sequence)
        for sequence in range(1, max(requests, default=0) + 1)
    }


def is_valid_request(request: Signed[Request]) -> bool:
    return request.is_valid and request.signer == request.content.client


def is_valid_pre_prepare(proposal: PrePrepare, members: list[NodeId]) -> bool:
    assignment = proposal.assignment
    primary = members[assignment.content.view % len(members)]
    if not assignment.is_valid or assignment.signer != primary:
        return False
    # The primary's signature covers only the digest, so the attached request must match it.
    if assignment.content.digest != digest_of(proposal.request):
        return False
    return proposal.request is None or is_valid_request(proposal.request)


def is_valid_certificate(certificate: Certificate, members: list[NodeId], max_faulty: int) -> bool:
    proposed = certificate.pre_prepare.assignment
    backups = {
        vote.signer
        for vote in certificate.prepares
        if vote.is_valid and vote.content == proposed.content and vote.signer != proposed.signer
    }
    return len(backups) >= 2 * max_faulty and is_valid_pre_prepare(certificate.pre_prepare, members)


def is_valid_view_change(vote: Signed[ViewChange], members: list[NodeId], max_faulty: int) -> bool:
    return vote.is_valid and all(
        is_valid_certificate(each, members, max_faulty) for each in vote.content.certificates
    )


def is_valid_new_view(announcement: NewView, members: list[NodeId], max_faulty: int) -> bool:
    view, votes, proposals = announcement.view, announcement.view_changes, announcement.pre_prepares
    if len({vote.signer for vote in votes}) <= 2 * max_faulty:
        return False
    for vote in votes:
        if vote.content.view != view or not is_valid_view_change(vote, members, max_faulty):
            return False
    if [proposal.assignment.content for proposal in proposals] != list(carried_over(votes, view)):
        return False
    return all(is_valid_pre_prepare(proposal, members) for proposal in proposals)
