static inline int strike(void) { return 1; }
