using System.Reflection;

namespace Ecom.Hosting.OpenApi;

/// <summary>Recognises fields and parameters that still work but have a successor.</summary>
internal static class Deprecation
{
    public static bool AppliesTo(ICustomAttributeProvider? member, string? description) =>
        member?.IsDefined(typeof(ObsoleteAttribute), inherit: false) == true
        || description?.StartsWith("Deprecated", StringComparison.Ordinal) == true;
}
