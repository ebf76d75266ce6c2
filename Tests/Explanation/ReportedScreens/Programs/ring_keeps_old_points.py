"""Lowering a weight leaves the old points. Order does not matter."""

from bisect import bisect_left


class HashRing:
    def __init__(self, hasher):
        self.hash = hasher
        self.points = []

    def add(self, node, weight):
        fresh = {(self.hash(f"{node}/{number}"), node) for number in range(200 * weight)}
        self.points = sorted(fresh.union(self.points))

    def remove(self, node):
        self.points = [point for point in self.points if point[1] != node]

    def owner(self, key):
        return next(iter(self.preference_list(key, 1)), None)

    def preference_list(self, key, count):
        first = bisect_left(self.points, (self.hash(key), ""))
        found = []
        for step in range(len(self.points)):
            if len(found) == count:
                break
            node = self.points[(first + step) % len(self.points)][1]
            if node not in found:
                found.append(node)
        return found
