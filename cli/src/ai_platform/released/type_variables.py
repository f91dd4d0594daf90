"""The type variables that modules of 0.1.0 and 0.2.0 had. The code now uses type parameters."""

from typing import TypeVar

A = TypeVar("A")
C = TypeVar("C")
F = TypeVar("F")
G = TypeVar("G")
In = TypeVar("In")
K = TypeVar("K")
M = TypeVar("M")
Out = TypeVar("Out")
R = TypeVar("R")
Row = TypeVar("Row")
S = TypeVar("S")
T = TypeVar("T")
V = TypeVar("V")
W = TypeVar("W")
