#pragma once
/// There is nothing to call: whatever program this is linked into has a temporary folder of its own.
