namespace Ecom.Analytics.Tables;

/// <summary>The timeouts of statements.</summary>
internal static class Timeouts
{
    /// <summary>For statements that can change the whole history of a product or customer.</summary>
    public const int LongSeconds = 600;
}
