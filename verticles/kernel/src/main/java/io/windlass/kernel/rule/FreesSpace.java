package io.windlass.kernel.rule;

/** Marks a command that always {@link Command#isFreeing() is freeing}. */
public interface FreesSpace {}
