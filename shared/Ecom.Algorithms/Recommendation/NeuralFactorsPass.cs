using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation;

/// <summary>The layers of <see cref="NeuralFactors"/> for one user, item by item.</summary>
internal sealed class NeuralFactorsPass
{
    private readonly NeuralFactorsWeights _net;
    private readonly float[] _userProduct;
    private readonly float[] _userFirst;
    private readonly float[] _first;
    private readonly float[] _second;

    public NeuralFactorsPass(NeuralFactorsWeights net, float[] user)
    {
        _net = net;
        _first = new float[net.First.Outputs];
        _second = new float[net.Second.Outputs];
        _userProduct = new float[net.Factors];
        TensorPrimitives.Multiply(user.AsSpan(0, net.Factors), ByProduct, _userProduct);
        _userFirst = [.. net.First.Bias];
        for (var unit = 0; unit < _userFirst.Length; unit++)
        {
            _userFirst[unit] += TensorPrimitives.Dot(net.First.Row(unit)[..net.Factors], user.AsSpan(net.Factors));
        }
    }

    private ReadOnlySpan<float> ByProduct => _net.Output.Row(0)[.._net.Factors];

    private ReadOnlySpan<float> BySecond => _net.Output.Row(0)[_net.Factors..];

    public float Run(ReadOnlySpan<float> item, ReadOnlySpan<float> itemFirst)
    {
        TensorPrimitives.Add(_userFirst, itemFirst, _first);
        TensorPrimitives.Max(_first, 0f, _first);
        _net.Second.Apply(_first, _second);
        TensorPrimitives.Max(_second, 0f, _second);
        return TensorPrimitives.Dot(_userProduct, item[.._net.Factors])
            + TensorPrimitives.Dot(BySecond, _second) + _net.Output.Bias[0] + _net.Shift;
    }

    // After Run.
    public float[] BackToUser(ReadOnlySpan<float> item)
    {
        var bySecond = new float[_second.Length];
        for (var unit = 0; unit < bySecond.Length; unit++)
        {
            bySecond[unit] = _second[unit] > 0 ? BySecond[unit] : 0;
        }

        var byFirst = new float[_first.Length];
        _net.Second.AddTransposed(bySecond, byFirst);
        for (var unit = 0; unit < byFirst.Length; unit++)
        {
            byFirst[unit] = _first[unit] > 0 ? byFirst[unit] : 0;
        }

        var byInput = new float[2 * _net.Factors];
        _net.First.AddTransposed(byFirst, byInput);
        var byUser = new float[2 * _net.Factors];
        TensorPrimitives.Multiply(ByProduct, item[.._net.Factors], byUser.AsSpan(0, _net.Factors));
        byInput.AsSpan(0, _net.Factors).CopyTo(byUser.AsSpan(_net.Factors));
        return byUser;
    }
}
