/** Values that 1.0.0 has written: `folded` and `concurrent` both follow `early`. `merged` is what 1.0.0 shows of them. */
export const recorded = {
  early:
    '{"title":"tea","likes":6.5,"note":"hot","$tabring":{"v":1,"seen":["mywpiww2.tab1"],"fields":[["title","6o5v01","mywpiww0.tab1"],["likes","1wnk6sw",[["mywpiww0.tab1",0,5]]],["note","dw071e","mywpiww0.tab1"]],"counters":[["likes",0,0,[["mywpiww1.tab1",1800000000002,1.5]]]]}}',
  folded:
    '{"title":"tea","likes":51.5,"note":"hot","$tabring":{"v":1,"seen":["mywpiww2.tab1","mzfa8zk0.tab112","mzgpou80.tab113","mzi54ow0.tab114","mzjkkjk0.tab115","mzl00e80.tab116","mzmfg8w0.tab117","mznuw3k0.tab118","mzpaby80.tab119","mzqprsw0.tab120","mzs57nk0.tab121","mztkni80.tab122","mzv03cw0.tab123","mzwfj7k0.tab124","mzxuz280.tab125","mzzaeww0.tab126","n00purk0.tab127","n025am80.tab128","n03kqgw0.tab129","n0506bk0.tab130","n06fm680.tab131","n07v20w0.tab132","n09ahvk0.tab133","n0apxq80.tab134","n0c5dkw0.tab135","n0dktfk0.tab136","n0f09a80.tab137","n0gfp4w0.tab138","n0hv4zk0.tab139","n0jaku80.tab140","n0kq0ow0.tab141","n0m5gjk0.tab142","n0nkwe80.tab143","n0p0c8w0.tab144"],"fields":[["title","6o5v01","mywpiww0.tab1"],["likes","15xjd92",[["mywpiww0.tab1",0,5]]],["note","dw071e","mywpiww0.tab1"]],"counters":[["likes",1800604800000,8.5,[["mz851q80.tab107",1800691200000,1],["mz9khkw0.tab108",1800777600000,1],["mzazxfk0.tab109",1800864000000,1],["mzcfda80.tab110",1800950400000,1],["mzdut4w0.tab111",1801036800000,1],["mzfa8zk0.tab112",1801123200000,1],["mzgpou80.tab113",1801209600000,1],["mzi54ow0.tab114",1801296000000,1],["mzjkkjk0.tab115",1801382400000,1],["mzl00e80.tab116",1801468800000,1],["mzmfg8w0.tab117",1801555200000,1],["mznuw3k0.tab118",1801641600000,1],["mzpaby80.tab119",1801728000000,1],["mzqprsw0.tab120",1801814400000,1],["mzs57nk0.tab121",1801900800000,1],["mztkni80.tab122",1801987200000,1],["mzv03cw0.tab123",1802073600000,1],["mzwfj7k0.tab124",1802160000000,1],["mzxuz280.tab125",1802246400000,1],["mzzaeww0.tab126",1802332800000,1],["n00purk0.tab127",1802419200000,1],["n025am80.tab128",1802505600000,1],["n03kqgw0.tab129",1802592000000,1],["n0506bk0.tab130",1802678400000,1],["n06fm680.tab131",1802764800000,1],["n07v20w0.tab132",1802851200000,1],["n09ahvk0.tab133",1802937600000,1],["n0apxq80.tab134",1803024000000,1],["n0c5dkw0.tab135",1803110400000,1],["n0dktfk0.tab136",1803196800000,1],["n0f09a80.tab137",1803283200000,1],["n0gfp4w0.tab138",1803369600000,1],["n0hv4zk0.tab139",1803456000000,1],["n0jaku80.tab140",1803542400000,1],["n0kq0ow0.tab141",1803628800000,1],["n0m5gjk0.tab142",1803715200000,1],["n0nkwe80.tab143",1803801600000,1],["n0p0c8w0.tab144",1803888000000,1]]]]}}',
  concurrent:
    '{"title":"rum","likes":17.5,"note":"hot","$tabring":{"v":1,"seen":["mywpiww2.tab1","n0p0c8w6.tab2","mywpiww3.tab3"],"fields":[["title","1bbi967",[["n0p0c8w5.tab2",0,"rum"],["mywpiww3.tab3",0,"milk"]]],["likes","dvyxuw",[["mywpiww0.tab1",0,5]]],["note","dw071e","mywpiww0.tab1"]],"counters":[["likes",0,0,[["mywpiww1.tab1",1800000000002,1.5],["n0p0c8w5.tab2",1803888000006,11]]]]}}',
  merged: {
    item: {
      title: 'rum',
      likes: 62.5,
      note: 'hot',
    },
    conflicts: {
      title: ['milk'],
    },
  },
};
