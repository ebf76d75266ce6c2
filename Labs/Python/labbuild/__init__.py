"""Checks a week's sources and packs them into a program, without running them."""
