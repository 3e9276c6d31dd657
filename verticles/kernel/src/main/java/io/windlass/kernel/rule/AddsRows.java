package io.windlass.kernel.rule;

/** Marks a command that always {@link Command#isOpening is opening}. */
public interface AddsRows {}
