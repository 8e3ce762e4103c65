using Ecom.Shops;

namespace Ecom.Fraud.Counters;

/// <summary>Computes the values that counters would have had. Payments must be added oldest first.</summary>
internal sealed class CounterMemory(IReadOnlyList<Counter> counters)
{
    private const int MaxBytes = 100_000_000;
    private const int EntryBytes = 100;
    private const int WindowBytes = 400;

    private readonly Dictionary<(int Counter, long Key), Window> _windows = [];
    private readonly PriorityQueue<(int Counter, long Key), DateTimeOffset> _expiries = new();

    /// <summary>Whether the windows have reached the memory limit, so that no more payments should be added.</summary>
    public bool IsFull => (_expiries.Count * EntryBytes) + (_windows.Count * WindowBytes) >= MaxBytes;

    /// <summary>Counts a payment and returns its value of each counter. NaN means missing.</summary>
    public double[] Add(CountedPayment payment)
    {
        while (_expiries.TryPeek(out var key, out var expiry) && expiry <= payment.At)
        {
            _expiries.Dequeue();
            if (_windows[key].Expire() == 0)
            {
                _windows.Remove(key);
            }
        }

        return [.. counters.Select((one, index) => one.GetEntry(payment) is { } own ? Add(index, own) : double.NaN)];
    }

    private double Add(int index, CounterEntry entry)
    {
        var key = (index, entry.Key);
        var window = _windows.GetValueOrDefault(key) ?? new Window(entry.Counter.IsDistinct);
        var before = window.Value;
        if (entry.Value is not { } value)
        {
            return before;
        }

        _windows[key] = window;
        _expiries.Enqueue(key, entry.Payment.At + entry.Counter.Length);
        var after = window.Add(value);
        return entry.Counter.IncludesOwn ? after : before;
    }

    private sealed class Window(bool isDistinct)
    {
        private readonly Queue<double> _newest = new(1);
        private readonly Dictionary<double, int>? _members = isDistinct ? [] : null;
        private decimal _sum;
        private int _payments;

        public double Value => _members?.Count ?? (double)_sum;

        public double Add(double value)
        {
            _payments++;
            _newest.Enqueue(value);
            Apply(value, 1);
            var result = Value;
            Trim();
            return result;
        }

        // Returns the number of payments that remain.
        public int Expire()
        {
            _payments--;
            Trim();
            return _payments;
        }

        private void Trim()
        {
            if (_newest.Count > Math.Min(_payments, Counter.MaxPayments))
            {
                Apply(_newest.Dequeue(), -1);
            }
        }

        private void Apply(double value, int sign)
        {
            if (_members is null)
            {
                _sum += sign * value.ToDecimal();
            }
            else if ((_members[value] = _members.GetValueOrDefault(value) + sign) == 0)
            {
                _members.Remove(value);
            }
        }
    }
}
