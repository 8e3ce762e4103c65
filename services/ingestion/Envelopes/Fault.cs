namespace Ecom.Ingestion.Envelopes;

/// <summary>Collects the errors in an event or in one of its lines.</summary>
internal sealed class Fault
{
    private List<Rejection>? _leftOut;

    /// <summary>The first error that rejects it, or null if there is none.</summary>
    public Rejection? Rejection { get; private set; }

    /// <summary>
    /// The optional values that were ignored because they could not be read, with the first reason for each.
    /// </summary>
    public IReadOnlyList<Rejection> LeftOut => _leftOut ?? [];

    /// <summary>Returns why the value at a path was ignored, or null if it was not.</summary>
    public Rejection? WhyWithout(string path) => _leftOut?.Find(value => value.Path == path);

    public void Set(Rejection rejection) => Rejection ??= rejection;

    public void LeaveOut(Rejection value)
    {
        _leftOut ??= [];
        if (!_leftOut.Exists(known => known.Path == value.Path))
        {
            _leftOut.Add(value);
        }
    }
}
