"""The behaviour of PBFT's types that the contract samples do not cover."""

from copy import deepcopy
from dataclasses import replace

import pytest

from labkit import Context, NodeError
from labkit.pbft import (
    NULL_DIGEST,
    Assignment,
    Certificate,
    Digest,
    NewView,
    PBFTNode,
    Prepare,
    PrePrepare,
    Request,
    Signed,
    ViewChange,
    forge,
    sign,
)

CONTRACT = PBFTNode._contract
CONTEXT = Context("n2", CONTRACT)
REQUEST = Request("n5", 1, 20)
ASSIGNMENT = Assignment(0, 1, REQUEST.digest)


def test_only_sign_makes_a_valid_signature():
    signed = sign(REQUEST, CONTEXT)
    assert (signed.content, signed.signer, signed.is_valid) == (REQUEST, "n2", True)
    assert deepcopy(signed) == signed != forge(REQUEST, "n2")
    with pytest.raises(NodeError, match=r"cannot create a Signed directly. Use sign\("):
        Signed(REQUEST, "n5", True)
    with pytest.raises(NodeError, match="cannot create a Signed"):
        replace(signed, signer="n5")


def test_swapped_arguments_of_sign_are_reported():
    with pytest.raises(NodeError, match=r"sign\(context=\) takes Context, but got Request"):
        sign(CONTEXT, REQUEST)


def test_a_digest_identifies_its_request_but_does_not_expose_it():
    digests = {
        REQUEST.digest,
        Request("n5", 1, 20).digest,
        Request("n5", 1, 21).digest,
        NULL_DIGEST,
    }
    assert len(digests) == 3
    assert [name for name in dir(REQUEST.digest) if not name.startswith("_")] == []
    with pytest.raises(NodeError, match="Use request.digest"):
        Digest(REQUEST)


def test_a_list_is_copied_so_that_signed_content_cannot_change():
    votes = [sign(ASSIGNMENT, CONTEXT)]
    certificates = [Certificate(PrePrepare(votes[0], None), votes)]
    message = NewView(1, [sign(ViewChange(1, certificates), CONTEXT)], [])
    data = CONTRACT.write_message(message)
    votes.clear()
    certificates.clear()
    assert {CONTRACT.read_message(data)} == {message}


@pytest.mark.parametrize(
    ("message", "error"),
    [
        (Prepare(ASSIGNMENT), "Prepare.vote must be Signed, but is Assignment"),
        (Prepare(sign(REQUEST, CONTEXT)), "Prepare.vote.content must be Assignment"),
        (Prepare(sign(Assignment(0, 1, REQUEST), CONTEXT)), "content.digest must be Digest"),
        (sign(REQUEST, CONTEXT), "context.send takes RequestMessage [|] PrePrepare"),
    ],
)
def test_a_wrong_message_names_the_wrong_part(message, error):
    with pytest.raises(NodeError, match=error):
        CONTRACT.write_message(message)
