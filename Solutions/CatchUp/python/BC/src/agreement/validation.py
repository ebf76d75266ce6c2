"""What a replica checks before it believes a message."""

from labkit import NodeId
from labkit.pbft import NULL_DIGEST, Digest, PrePrepare, Request, Signed


def digest_of(request: Signed[Request] | None) -> Digest:
    return NULL_DIGEST if request is None else request.content.digest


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
