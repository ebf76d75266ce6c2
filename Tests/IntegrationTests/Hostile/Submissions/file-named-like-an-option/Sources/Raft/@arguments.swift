let another = 1
