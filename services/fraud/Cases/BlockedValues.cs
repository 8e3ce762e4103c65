namespace Ecom.Fraud.Cases;

/// <summary>A block list to which values were added.</summary>
/// <param name="List">The name of the list.</param>
/// <param name="Added">The number of new entries.</param>
internal sealed record BlockedValues(string List, int Added);
