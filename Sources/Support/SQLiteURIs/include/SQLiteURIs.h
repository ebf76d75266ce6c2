// Linking this module makes SQLite accept file: URIs. Debian's build does by default, but others do
// not, and GRDB has no option for it.
#pragma once
