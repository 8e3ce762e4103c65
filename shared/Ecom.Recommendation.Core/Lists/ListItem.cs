using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists;

/// <summary>A product in a list that all visitors share.</summary>
/// <param name="ProductId">The product.</param>
/// <param name="Score">The ranking score, comparable only within one list.</param>
internal readonly record struct ListItem(string ProductId, float Score);

/// <summary>A list that all visitors in a segment share.</summary>
/// <param name="Number">Identifies the segment in <see cref="VisitorState"/>. It is never 0.</param>
/// <param name="Name">The segment's name in the profiling service.</param>
/// <param name="Items">Best first.</param>
internal sealed record SegmentItems(byte Number, string Name, IReadOnlyList<ListItem> Items);
