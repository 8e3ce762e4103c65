namespace Ecom.Simulator.Situations;

/// <summary>
/// A genuine or fraudulent payment scenario that can be replayed with different people, amounts and times.
/// </summary>
public sealed class Situation
{
    private readonly Action<Scene> _play;

    private Situation(string name, bool isAttack, Action<Scene> play) =>
        (Name, IsAttack, _play) = (name, isAttack, play);

    /// <summary>A short description.</summary>
    public string Name { get; }

    /// <summary>Whether its evaluated payments are fraud.</summary>
    public bool IsAttack { get; }

    /// <summary>All situations, those of genuine customers first.</summary>
    public static IReadOnlyList<Situation> All { get; } =
    [
        .. GenuineSituations.All.Select(one => new Situation(one.Name, isAttack: false, one.Play)),
        .. Attacks.All.Select(one => new Situation(one.Name, isAttack: true, one.Play)),
    ];

    /// <summary>The payments of one variation, in the order of time. Equal arguments give equal payments.</summary>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="variation">Number of the variation.</param>
    public IReadOnlyList<StagedPayment> Play(int seed, int variation)
    {
        var scene = new Scene(seed, Name, variation);
        _play(scene);
        return scene.Payments;
    }

    /// <summary>Returns the shop's prior payment history, which all situations share.</summary>
    /// <param name="seed">Seed of the run.</param>
    public static IReadOnlyList<StagedPayment> CreateHistory(int seed)
    {
        const int Payments = 3_000;
        const int Days = 60;
        var scene = new Scene(seed, "the shop before", 0);
        for (var payment = 0; payment < Payments; payment++)
        {
            scene.PayBefore(scene.NewShopper(), scene.Random.Uniform(0, Days), succeeds: !scene.Random.Chance(0.04));
        }

        return scene.Payments;
    }
}
