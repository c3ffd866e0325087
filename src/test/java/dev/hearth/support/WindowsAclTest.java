// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("platform")
class WindowsAclTest {
    @Test
    void reportsOnlyUntrustedAccountsThatCanAccessContent() {
        List<AclEntry> acl = List.of(
                entry("PC\\ann", AclEntryType.ALLOW, AclEntryPermission.READ_DATA),
                entry("BUILTIN\\Users", AclEntryType.ALLOW, AclEntryPermission.READ_DATA),
                entry("BUILTIN\\Users", AclEntryType.ALLOW, AclEntryPermission.WRITE_DATA),
                entry("PC\\bob", AclEntryType.DENY, AclEntryPermission.READ_DATA),
                entry("Everyone", AclEntryType.ALLOW, AclEntryPermission.READ_ATTRIBUTES));
        assertEquals(List.of("BUILTIN\\Users"), WindowsAcl.findOtherAccounts(acl, Set.of("PC\\ann")));
    }

    private static AclEntry entry(String account, AclEntryType type, AclEntryPermission permission) {
        return AclEntry.newBuilder()
                .setPrincipal(() -> account)
                .setType(type)
                .setPermissions(permission)
                .build();
    }
}
