#include <sqlite3.h>

// This must happen before SQLite's first use, and Swift cannot call a variadic function.
__attribute__((constructor)) static void enable_uris(void) { sqlite3_config(SQLITE_CONFIG_URI, 1); }
