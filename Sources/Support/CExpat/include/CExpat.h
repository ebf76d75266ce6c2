// Expat reads the XML in workbooks. FoundationXML needs libxml2.so.2, which newer systems do not have.
#pragma once
#include <expat.h>
