package io.windlass.features.users;

import io.windlass.kernel.field.Glossary;

/** The details of the routes of end users. */
final class UsersGlossary {
    static final Glossary GLOSSARY = Glossary.of("""
                    POST /v1/users/{user_id}/sign-out: A new JWT needs a later iat, so for the tenant jwt.tenant the \
                    answer waits for the next second.
                    POST /v1/users/{user_id}/erase: A user who asks for the erasure stays signed in while a system \
                    refuses it, as for a stay with a pending payment, and keeps any rate.
                    PUT /v1/user-settings: It keeps what it omits, and null restores a default. A token may repeat \
                    the values of protected metadata, and gets 403 for a change. A key's PUT replaces all metadata.
                    """);

    private UsersGlossary() {}
}
