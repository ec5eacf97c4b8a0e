package io.moorage.agent.runtime.account;

/** The user and primary group of a container's command. */
public record UserIds(int uid, int gid) {}
