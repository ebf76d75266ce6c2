let own = 1
