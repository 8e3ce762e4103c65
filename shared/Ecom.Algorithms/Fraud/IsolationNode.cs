namespace Ecom.Algorithms.Fraud;

/// <summary>A cut or a leaf of an <see cref="IsolationTree"/>.</summary>
/// <param name="Feature">What is cut; negative for a leaf.</param>
/// <param name="Cut">Values below it go left.</param>
/// <param name="Left">Place of the left child; the right one follows it.</param>
/// <param name="Path">Of a leaf: its depth and the expected path among its rows.</param>
internal readonly record struct IsolationNode(int Feature, float Cut, int Left, double Path);
