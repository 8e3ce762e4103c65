namespace Ecom.Hosting.Settings;

/// <summary>Keeps the released name of a renamed single-valued setting working.</summary>
/// <remarks>The options class must be bound with <see cref="SettingsExtensions.BindSettings{T}"/>.</remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class FormerNameAttribute(string name) : Attribute
{
    /// <summary>The name that the property had before.</summary>
    public string Name => name;
}
