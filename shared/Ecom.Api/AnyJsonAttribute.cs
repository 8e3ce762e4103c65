namespace Ecom.Api;

/// <summary>Documents a <c>JsonElement</c> property as any JSON value. Without it, the value is an object.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AnyJsonAttribute : Attribute;
