// zlib, which a Swift toolchain on Linux needs anyway.
#pragma once
#include <zlib.h>
